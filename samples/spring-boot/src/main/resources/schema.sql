CREATE TABLE IF NOT EXISTS orders (
  id bigint GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
  order_id bigint NOT NULL,
  customer text NOT NULL,
  cents bigint NOT NULL CHECK (cents > 0)
);

CREATE TABLE IF NOT EXISTS totals (
  customer text PRIMARY KEY,
  cents bigint NOT NULL,
  version bigint NOT NULL
);
