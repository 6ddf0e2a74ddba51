/// The help text that only the executable has, and the search index. Both are built on first use,
/// so they cost nothing at startup.
public final class HelpLibrary {
  /// The pages of the command line.
  public var articles: () -> [HelpArticle] = { [] }
  /// The text of each built-in lesson.
  public var lessons: () -> [String] = { [] }
  /// The names of the built-in learning paths.
  public var paths: () -> [String] = { [] }
  var index: HelpIndex?
}
