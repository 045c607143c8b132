package io.hamstring.recovery.client;

import io.hamstring.contract.FailureKind;

/**
 * A broker rejected the client's authentication. Unlike a missing ACL, this is often transient:
 * brokers also reject logins when too many clients connect, or while their identity provider is
 * down.
 */
public final class LoginRefusedException extends KafkaCallException {

  private static final long serialVersionUID = 1L;

  public LoginRefusedException(String detail, Throwable cause) {
    super(FailureKind.NOT_AUTHORIZED, detail, cause);
  }
}
