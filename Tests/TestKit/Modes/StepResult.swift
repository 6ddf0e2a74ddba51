import EngineAPI

/// What a step returned, in the pipe protocol's form.
public struct StepResult: Sendable {
  /// The outcomes, followed by what any session has received meanwhile.
  public var values: [JSON] = []
  public var error: EngineError?
  public var isBlocked = false
  public var changesData = false
  /// Whether no session is waiting or in a transaction afterward.
  public var isSettled = true

  public init() {}

  /// Whether the step only returned rows or an error, and so left nothing to restore.
  public var isRead: Bool {
    !changesData && !isBlocked
      && values.allSatisfy { $0["kind"] != "tag" && $0["reply"]?["status"] == nil }
  }

  /// The error with its category. Some families return errors inside a result instead.
  var failure: String {
    if let error { return "\(error.category) \(error.code): \(error.message)" }
    let text = JSON.array(values).serialized()
    return Self.errorField.matches(text) ? text : ""
  }

  private static let errorField: TextPattern = #""(error|errmsg|failed)":"#

  /// The parts that are compared. An error counts by its code, as it does for programs.
  func compared(ignoring fields: Set<String>, isOrdered: Bool) -> String {
    func reduced(_ value: JSON, isList: Bool) -> JSON {
      switch value {
      case .array(let items):
        let items = items.map { reduced($0, isList: false) }
        guard isList, !isOrdered else { return .array(items) }
        return .array(items.map { ($0.serialized(), $0) }.sorted { $0.0 < $1.0 }.map(\.1))
      case .object(let members):
        return .object(
          members.filter { !fields.contains($0.name) }.map {
            .init($0.name, reduced($0.value, isList: Self.lists.contains($0.name)))
          })
      default: return value
      }
    }
    return reduced(.array(values), isList: false).serialized() + (error?.code ?? "")
  }

  private static let lists: Set = [
    "rows", "documents", "value", "firstBatch", "reply", "set", "map", "hits", "records",
  ]
}

extension JSON {
  var items: [JSON] { if case .array(let items) = self { items } else { [] } }
}
