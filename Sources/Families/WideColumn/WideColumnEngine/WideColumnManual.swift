import EngineAPI

/// The help pages in `Manual.md`, and those of nodetool's commands.
enum WideColumnManual {
  static let manual = Manual(
    pages: Manual(markdown: EmbeddedText.files).pages + NodetoolVerb.manualPages)

  /// The page with the longest name that is a prefix of `text`.
  static func page(forPrefixOf text: String) -> ManualPage? {
    let upper = text.uppercased()
    return manual.pages.filter { upper.hasPrefix($0.name.uppercased() + " ") }
      .max { $0.name.count < $1.name.count }
  }

  /// Statements that run before the examples of every page.
  static let setup = [
    "CREATE KEYSPACE shop WITH replication = {'class': 'SimpleStrategy', 'replication_factor': 1}",
    "USE shop",
    "CREATE TABLE orders (customer int, day date, item text, price int, "
      + "PRIMARY KEY (customer, day, item))",
    "INSERT INTO orders (customer, day, item, price) VALUES (1, '2024-01-15', 'tea', 4)",
    "INSERT INTO orders (customer, day, item, price) VALUES (1, '2024-01-16', 'pot', 20)",
    "INSERT INTO orders (customer, day, item, price) VALUES (2, '2024-01-15', 'cup', 7)",
  ]
}
