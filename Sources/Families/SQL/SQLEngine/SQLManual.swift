import EngineAPI

/// The help pages in `Manual.md`: one for each statement, and one for each kind of function.
enum SQLManual {
  static let manual = Manual(markdown: EmbeddedText.files)

  static var pages: [ManualPage] { manual.pages }

  /// Statements that run before the examples on each page.
  static let setup = [
    "CREATE TABLE stock (sku text PRIMARY KEY, qty int NOT NULL, price numeric(8,2))",
    "CREATE TABLE orders (id int PRIMARY KEY, sku text REFERENCES stock, qty int, placed date)",
    "INSERT INTO stock VALUES ('A1', 9, 2.50), ('B2', 0, 10.00), ('C3', 4, NULL)",
    "INSERT INTO orders VALUES (1, 'A1', 2, '2024-01-15'), (2, 'C3', 1, '2024-01-16'), "
      + "(3, 'A1', 5, '2024-02-01')",
  ]
}
