// Importing EngineAPI also imports Core, whose errors and bytes every engine uses.
@_exported import Core

/// One kind of database that Loupe can host: its names, its manual and a factory for its engine.
/// It holds no state.
public struct Family: Sendable {
  public var names: FamilyNames
  /// The real system and version that it follows: `Redis 7.0`.
  public var system: String
  /// A one-line description for `\help`.
  public var summary: String
  /// Builds the manual on demand, with one page per command or statement.
  public var manual: @Sendable () -> Manual
  /// Opens an engine on the environment's disk, running recovery first.
  public var open: @Sendable (Environment) throws(EngineError) -> any Engine
  private var supports: [(type: ObjectIdentifier, make: @Sendable () -> Any)] = []

  public init(
    _ names: FamilyNames, system: String, summary: String,
    manual: @escaping @Sendable () -> Manual,
    open: @escaping @Sendable (Environment) throws(EngineError) -> any Engine
  ) {
    self.names = names
    self.system = system
    self.summary = summary
    self.manual = manual
    self.open = { (environment) throws(EngineError) in
      try environment.strictness.run(in: .exempt) { () throws(EngineError) in try open(environment)
      }
    }
  }

  public var name: String { names.name }

  /// The same family with support for a feature of a shared module, such as a wire protocol or a
  /// shard router. The shared module defines the type, and the family supplies the value.
  /// - Parameter make: runs each time the support is requested, so startup does not pay for it.
  public func adding<Support>(_ make: @escaping @Sendable () -> Support) -> Family {
    var family = self
    family.supports.append((ObjectIdentifier(Support.self), make))
    return family
  }

  /// The support object registered for `type`; nil if the family has none.
  public func support<Support>(_ type: Support.Type) -> Support? {
    supports.last { $0.type == ObjectIdentifier(type) }?.make() as? Support
  }

  /// The extension of a path in lower case; empty if it has none.
  public static func fileExtension(of path: String) -> String {
    guard let dot = path.lastIndex(of: "."), !path[dot...].contains("/") else { return "" }
    return path[dot...].dropFirst().lowercased()
  }
}

extension [Family] {
  /// The family with this name or alias, in any case.
  public func index(named name: String) -> Int? {
    if let exact = firstIndex(where: { $0.name == name }) { return exact }
    let folded = name.lowercased()
    return firstIndex { $0.name == folded || $0.names.aliases.contains(folded) }
  }

  /// The canonical family name for a name or alias.
  public func canonicalName(of name: String) -> String? { index(named: name).map { self[$0].name } }

  /// The family that a script's file extension selects.
  public func index(forScript path: String) -> Int? {
    let fileExtension = Family.fileExtension(of: path)
    return firstIndex { $0.names.fileExtensions.contains(fileExtension) }
  }
}
