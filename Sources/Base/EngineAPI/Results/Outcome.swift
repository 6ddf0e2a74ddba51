/// The result of a statement. Renderers and the pipe protocol switch over all cases.
///
/// Large cases are stored indirectly, because an outcome is passed through many calls.
public enum Outcome {
  /// A command tag (`CREATE TABLE`) and what the engine remarked on the way.
  case tag(String, notices: [String])
  /// A table, pulled batch by batch.
  case rows(any RowSource)
  /// Documents, pulled one batch at a time.
  case documents(any DocumentSource)
  /// One value: what a document database's shell prints for everything that is not a cursor.
  indirect case value(Value)
  /// What a script wrote while it ran, whole lines, and what it answered besides.
  indirect case written(String, then: Outcome?)
  /// What a program asked for as JSON: the state behind a view.
  indirect case json(JSON)
  /// A RESP reply.
  case reply(Reply)
  /// An HTTP-like answer.
  indirect case response(Response)
  /// Messages and records handed over.
  case records([Record])
  /// A query plan.
  indirect case plan(Figure)
  /// The statement waits, for a session if that is known. It is finished by
  /// ``EngineEvent/finished(_:)``.
  case blocked(waitsFor: String?)
  /// A drawing of state.
  indirect case view(name: String, any Snapshot)
}

extension Outcome {
  /// What the engine remarked on the way.
  public var notices: [String] {
    switch self {
    case .tag(_, let notices): notices
    case .rows(let source): source.notices
    case .written(_, let next): next?.notices ?? []
    default: []
    }
  }
}
