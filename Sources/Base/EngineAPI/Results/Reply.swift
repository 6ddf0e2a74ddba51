/// A reply in the Redis protocol, RESP2 or RESP3.
///
/// **Source:** Redis documentation, "Redis serialization protocol specification".
public enum Reply: Equatable, Sendable {
  case status(String)
  /// An error message whose first word is the error code: `ERR syntax error`.
  case error(String)
  case integer(Int64)
  case bulk([UInt8])
  /// The RESP2 null bulk string.
  case null
  /// The RESP2 null array.
  case nullArray
  case array([Reply])
  /// A RESP3 map, as alternating keys and values.
  case map([Reply])
  /// A RESP3 set.
  case set([Reply])
  /// A RESP3 double, in Redis's text format.
  case double(String)
  /// A RESP3 Boolean.
  case boolean(Bool)
  /// A RESP3 big number, as decimal digits.
  case big(String)
  /// A RESP3 verbatim string, with a three-letter format such as `txt` or `mkd`.
  indirect case verbatim(format: String, [UInt8])
  /// The RESP3 null.
  case nothing
  /// A RESP3 out-of-band push message.
  case push([Reply])

  /// A bulk string containing `text` in UTF-8.
  public static func text(_ text: String) -> Reply { .bulk(Array(text.utf8)) }

  public static let ok = Reply.status("OK")
}
