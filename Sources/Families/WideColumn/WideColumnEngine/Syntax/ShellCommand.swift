/// A cqlsh command, which ends at the end of the line.
enum ShellCommand: Equatable, Sendable {
  /// The target of a `DESCRIBE` command.
  enum Description: Equatable, Sendable {
    case cluster
    case schema(full: Bool)
    case keyspaces
    /// A keyspace, or the current one if the name is nil. `ONLY` omits the keyspace's contents.
    case keyspace(String?, isOnly: Bool)
    case tables
    case table(QualifiedName)
    case types
    case type(QualifiedName)
    case index(QualifiedName)
    case view(QualifiedName)
    case functions
    case function(QualifiedName)
    case aggregates
    case aggregate(QualifiedName)
    /// A bare name, which can refer to a keyspace, table, index or view.
    case anything(QualifiedName)
  }

  /// `DESCRIBE`. WITH INTERNALS adds the table IDs.
  case describe(Description, hasInternals: Bool)
  /// `CONSISTENCY`, with the level in uppercase; nil shows the current level.
  case consistency(String?)
  case serialConsistency(String?)
  /// `TRACING ON` or `TRACING OFF`; nil shows the current setting.
  case tracing(Bool?)
  case expand(Bool?)
  case paging(Paging?)
  /// `HELP`, with the requested topics.
  case help([String])
  case clear
  case exit
  /// `SHOW VERSION`, `SHOW HOST`, `SHOW SESSION …`
  case show(String)
  /// `nodetool`, with the rest of the line. See ``NodetoolCommand``.
  case nodetool([UInt8])
  /// A command that the workbench handles or that is unsupported: `SOURCE`, `COPY`, `CAPTURE`,
  /// `LOGIN`.
  case unsupported(String)

  enum Paging: Equatable, Sendable {
    case on, off
    case pageSize(Int)
  }
}
