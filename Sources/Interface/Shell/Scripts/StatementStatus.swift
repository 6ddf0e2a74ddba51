import EngineAPI

/// The result of the last statement, as psql's status variables report it.
struct StatementStatus {
  private static let successCode = "00000"

  /// Nil before the first statement.
  private(set) var hasFailed: Bool?
  private var lastError: EngineError?
  /// The command tag, such as `UPDATE 3`; nil if the result has none.
  private(set) var tag: String?

  /// Call this after the rows have been read, because only then is their tag known.
  mutating func note(_ outcome: Outcome) {
    hasFailed = false
    switch outcome {
    case .tag(let text, _): tag = text
    case .rows(let source): tag = source.tag
    default: tag = nil
    }
  }

  mutating func note(_ error: EngineError) { (hasFailed, lastError, tag) = (true, error, "") }

  subscript(name: String) -> String? {
    switch name {
    case "ERROR": hasFailed.map { String($0) }
    case "SQLSTATE": hasFailed.flatMap { $0 ? lastError?.code : Self.successCode }
    case "ROW_COUNT": tag.map { String(Int($0.split(separator: " ").last ?? "") ?? 0) }
    case "LAST_ERROR_SQLSTATE": lastError?.code ?? Self.successCode
    case "LAST_ERROR_MESSAGE": lastError?.message ?? ""
    default: nil
    }
  }
}
