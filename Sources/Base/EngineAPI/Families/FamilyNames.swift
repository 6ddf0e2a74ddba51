/// The words, file extensions and URL schemes that select a family.
///
/// Each engine declares its names in `<Folder>Names.swift`, which may import only EngineAPI. A
/// build that omits the family compiles that one file, so that it can say that the family is
/// missing instead of taking its name for a data folder, or running its scripts in another family.
public struct FamilyNames: Equatable, Sendable {
  /// The family name shown at the prompt.
  public var name: String
  /// Lowercase product and client names that are accepted as synonyms of ``name``.
  public var aliases: [String]
  /// The aliases that are command-line clients, such as `psql`.
  public var clientNames: [String]
  /// File extensions that select this family for a script, in lower case and without the dot.
  public var fileExtensions: [String]
  /// Extensions of other families that are also common for this one: CQL is often kept in `.sql`
  /// files. While this family is current, such a script stays in it.
  public var sharedFileExtensions: [String]
  /// The URL schemes of its servers' addresses. Hints show the first one.
  public var schemes: [String]
  /// Whether sessions start in this family by default.
  public var isDefault: Bool

  public init(
    _ name: String, aliases: [String] = [], clientNames: [String] = [],
    fileExtensions: [String] = [], sharedFileExtensions: [String] = [], schemes: [String] = [],
    isDefault: Bool = false
  ) {
    (self.name, self.aliases, self.clientNames) = (name, aliases + clientNames, clientNames)
    (self.fileExtensions, self.sharedFileExtensions) = (fileExtensions, sharedFileExtensions)
    (self.schemes, self.isDefault) = (schemes, isDefault)
  }
}
