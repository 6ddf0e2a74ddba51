import EngineAPI

/// A type as written, before user types are resolved.
struct TypeName: Equatable, Sendable {
  indirect enum Kind: Equatable, Sendable {
    /// A native type, including `counter` and `duration`.
    case native(CQLType)
    case list(TypeName)
    case set(TypeName)
    case map(key: TypeName, value: TypeName)
    case tuple([TypeName])
    case vector(TypeName, dimension: Int)
    case user(QualifiedName)
    case frozen(TypeName)
    /// A type given by its Java class name: `'org.apache.cassandra.db.marshal.Int32Type'`.
    case custom(String)
  }

  var kind: Kind
  var span: SourceSpan
}
