/// The repository's `Tutorials` folder and its glossary, compiled into the program.
public enum BundledLessons {
  /// The folder that all paths begin with.
  public static let folder = "Tutorials"

  /// The path and the text of each file, which the `EmbedText` build plugin generates.
  public static var files: [(path: String, text: StaticString)] { EmbeddedText.files }

  /// The text of `docs/glossary.md`.
  public static var glossary: String {
    files.first { $0.path == "docs/glossary.md" }?.text.description ?? ""
  }
}
