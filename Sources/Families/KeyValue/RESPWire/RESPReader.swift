import EngineAPI
import RemoteClient

/// Parses RESP2 and RESP3 replies. The inverse of ``RESPWriter``.
extension Wire {
  private static let replyDepthMax = 64

  func reply(depth: Int = 0) throws(EngineError) -> Reply {
    guard depth < Self.replyDepthMax else { throw .malformedResponse("it is nested too deeply") }
    let line = try line()
    let text = String(line.unicodeScalars.dropFirst())
    switch (line.unicodeScalars.first, Int(text)) {
    case ("+", _): return .status(text)
    case ("-", _): return .error(text)
    case (":", let number?): return .integer(Int64(number))
    case (",", _): return .double(text)
    case ("#", _): return .boolean(text == "t")
    case ("(", _): return .big(text)
    case ("_", _): return .nothing
    case ("$", -1): return .null
    case ("*", -1): return .nullArray
    case ("$", let size?): return .bulk(try bulk(size))
    case ("!", let size?): return .error(try bulk(size).text)
    case ("=", let size?):
      let bytes = try bulk(size)
      return .verbatim(format: Array(bytes.prefix(3)).text, Array(bytes.dropFirst(4)))
    case ("*", let count?): return .array(try replies(count, 1, depth))
    case ("~", let count?): return .set(try replies(count, 1, depth))
    case (">", let count?): return .push(try replies(count, 1, depth))
    case ("%", let count?): return .map(try replies(count, 2, depth))
    case ("|", let count?):
      // Skip the attributes that precede a reply.
      _ = try replies(count, 2, depth)
      return try reply(depth: depth + 1)
    default: throw .malformedResponse("\(endpoint) is no Redis server")
    }
  }

  private func bulk(_ size: Int) throws(EngineError) -> [UInt8] {
    let bytes = try take(size)
    _ = try take(2)
    return bytes
  }

  private func replies(_ count: Int, _ each: Int, _ depth: Int) throws(EngineError) -> [Reply] {
    var replies: [Reply] = []
    while replies.count / each < count { replies.append(try reply(depth: depth + 1)) }
    return replies
  }
}
