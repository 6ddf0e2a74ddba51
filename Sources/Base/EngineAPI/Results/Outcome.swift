/// The result of a statement. Renderers and the pipe protocol switch over all cases.
///
/// Large cases are stored indirectly, because an outcome is passed through many calls.
public enum Outcome {
  /// A command tag, such as `CREATE TABLE`, with any notices that the statement emitted.
  case tag(String, notices: [Notice])
  /// A result set, pulled one batch at a time.
  case rows(any RowSource)
  /// Documents, pulled one batch at a time.
  case documents(any DocumentSource)
  /// A single value: any result in a document database's shell that is not a cursor.
  indirect case value(Value)
  /// The complete lines that a script printed while running, followed by its result, if any.
  indirect case printed(String, then: Outcome?)
  /// A view's underlying state, requested as JSON.
  indirect case json(JSON)
  /// A RESP reply.
  case reply(Reply)
  /// An HTTP-style response.
  indirect case response(Response)
  /// Messages or records delivered to a consumer.
  case records([Record])
  /// A query plan.
  indirect case plan(Figure)
  /// The statement is blocked; `waitsFor` names the blocking session, if known. The result arrives
  /// as ``EngineEvent/finished(_:)``.
  case blocked(waitsFor: String?)
  /// A view of the engine's internal state.
  indirect case view(name: String, any ViewModel)
}

extension Outcome {
  /// The notices that the statement emitted.
  public var notices: [Notice] {
    switch self {
    case .tag(_, let notices): notices
    case .rows(let source): source.notices
    case .printed(_, let next): next?.notices ?? []
    default: []
    }
  }
}
