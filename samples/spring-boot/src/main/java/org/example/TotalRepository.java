package org.example;

import jakarta.persistence.LockModeType;
import java.util.Optional;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.repository.CrudRepository;

interface TotalRepository extends CrudRepository<Total, String> {

  /** Locks the row to prevent lost updates when a customer's orders span multiple partitions. */
  @Lock(LockModeType.PESSIMISTIC_WRITE)
  Optional<Total> findByCustomer(String customer);
}
