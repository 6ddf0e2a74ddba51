CREATE TABLE payments (key text UNIQUE, amount int);
