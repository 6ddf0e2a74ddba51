import EngineAPI

extension Reply {
  /// What an aggregate holds; nothing for other replies.
  package var elements: [Reply] {
    switch self {
    case .array(let elements), .set(let elements), .map(let elements), .push(let elements): elements
    default: []
    }
  }

  /// What a text of any kind holds; nothing for other replies.
  package var bytes: [UInt8] {
    switch self {
    case .bulk(let bytes), .verbatim(_, let bytes): bytes
    case .status(let text): Array(text.utf8)
    default: []
    }
  }
}
