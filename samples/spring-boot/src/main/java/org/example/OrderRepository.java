package org.example;

import org.springframework.data.repository.CrudRepository;

interface OrderRepository extends CrudRepository<BookedOrder, Long> {}
