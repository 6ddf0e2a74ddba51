/// The files of the repository's `Tutorials` folder, compiled into the program.
///
/// The `EmbedLessons` build plugin generates `files`: the path and the text of each file.
public enum BundledLessons {
  /// The folder that all paths begin with.
  public static let folder = "Tutorials"
}
