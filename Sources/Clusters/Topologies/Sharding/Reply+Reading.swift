import EngineAPI

extension Reply {
  package var elements: [Reply] {
    switch self {
    case .array(let elements), .set(let elements): elements
    default: []
    }
  }

  package var count: Int64? { if case .integer(let count) = self { count } else { nil } }

  /// The reply's text; nil unless it is a status, bulk or verbatim string.
  package var stringValue: String? {
    switch self {
    case .status(let text): text
    case .bulk(let bytes), .verbatim(_, let bytes): String(decoding: bytes, as: UTF8.self)
    default: nil
    }
  }
}
