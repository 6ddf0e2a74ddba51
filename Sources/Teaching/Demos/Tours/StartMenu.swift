/// The numbered choices that a bare `loupe` offers.
package struct StartMenu {
  /// One choice.
  package struct Entry {
    package var title: String
    package var command: String
    /// If set, the prompt switches to this family, and the user finishes the command there.
    package var draftFamily: String?
  }

  package let entries: [Entry]
  /// The lines that each reach a live picture by themselves.
  package let shortcuts: [String]

  /// - Parameter families: the names of the families in this build.
  package init(families: [String]) {
    let tours: [Entry] = Tour.all.filter { families.contains($0.family) }.map {
      Entry(title: $0.title, command: "\\play \($0.name)")
    }
    let file = Entry(
      title: "Open my own CSV, JSON or Excel file", command: "\\import",
      draftFamily: families.contains("sql") ? "sql" : families.first)
    shortcuts =
      ["\\panes wal"]
      + (families.contains("cql")
        ? ["\\panes memtable", "\\panes ring", "\\compare ONE vs QUORUM"] : [])
    entries = tours + [file, Entry(title: "Take the course", command: "\\learn")]
  }

  /// The entry whose number is the text.
  package func entry(numbered text: String) -> Entry? {
    entries.indices.first { String($0 + 1) == text }.map { entries[$0] }
  }
}
