package org.example;

import jakarta.persistence.LockModeType;
import java.util.Optional;
import org.springframework.data.jpa.repository.Lock;
import org.springframework.data.repository.CrudRepository;

interface TotalRepository extends CrudRepository<Total, String> {

  /** The lock keeps the total right if a customer's orders are in several partitions. */
  @Lock(LockModeType.PESSIMISTIC_WRITE)
  Optional<Total> findByCustomer(String customer);
}
