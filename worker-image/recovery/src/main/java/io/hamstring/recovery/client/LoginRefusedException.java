package io.hamstring.recovery.client;

import io.hamstring.contract.FailureKind;

/**
 * A broker has refused a login. Unlike a missing permission, this often ends by itself: brokers
 * also refuse logins when too many clients connect, or while their identity provider is down.
 */
public final class LoginRefusedException extends KafkaCallException {

  private static final long serialVersionUID = 1L;

  public LoginRefusedException(String detail, Throwable cause) {
    super(FailureKind.NOT_AUTHORIZED, detail, cause);
  }
}
