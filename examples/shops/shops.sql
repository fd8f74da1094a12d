-- A platform that hosts shops. Each shop is a tenant, and the rows are made up.

CREATE TABLE buyers (
    id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    tenant_id int NOT NULL,
    first_name text NOT NULL,
    last_name text NOT NULL,
    email text
);

CREATE TABLE products (
    id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    tenant_id int NOT NULL,
    name text NOT NULL,
    price numeric(9, 2) NOT NULL
);

-- A join table with an id of its own, as Rails and Django create them.
CREATE TABLE wishes (
    id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    tenant_id int NOT NULL,
    buyer_id int NOT NULL REFERENCES buyers,
    product_id int NOT NULL REFERENCES products
);

CREATE TABLE orders (
    id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    tenant_id int NOT NULL,
    buyer_id int NOT NULL REFERENCES buyers
);

-- A child table: only its order knows the tenant.
CREATE TABLE order_lines (
    id int GENERATED ALWAYS AS IDENTITY PRIMARY KEY,
    order_id int NOT NULL REFERENCES orders,
    product_id int NOT NULL REFERENCES products,
    quantity int NOT NULL,
    price numeric(9, 2) NOT NULL
);

-- The log must name the tenant of an updated or deleted row, and these primary keys do not.
ALTER TABLE buyers REPLICA IDENTITY FULL;
ALTER TABLE products REPLICA IDENTITY FULL;
ALTER TABLE wishes REPLICA IDENTITY FULL;
ALTER TABLE orders REPLICA IDENTITY FULL;

INSERT INTO buyers (tenant_id, first_name, last_name, email) VALUES
    (1, 'Ada', 'Lovelace', 'ada@example.com'),
    (1, 'Alan', 'Turing', NULL),
    (2, 'Grace', 'Hopper', 'grace@example.com');
INSERT INTO products (tenant_id, name, price) VALUES
    (1, 'Tea', 4.50),
    (1, 'Teapot', 30.00),
    (2, 'Compass', 12.00);
INSERT INTO wishes (tenant_id, buyer_id, product_id) VALUES (1, 1, 2), (1, 2, 1), (2, 3, 3);
INSERT INTO orders (tenant_id, buyer_id) VALUES (1, 1), (1, 2), (2, 3);
INSERT INTO order_lines (order_id, product_id, quantity, price) VALUES
    (1, 1, 2, 4.50),
    (2, 2, 1, 30.00),
    (3, 3, 1, 12.00);
