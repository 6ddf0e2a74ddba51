import CPCRE2

/// Owns a compiled PCRE2 pattern.
final class PCRECode: Sendable {
  let text: String
  let options: UInt32
  /// Pointers are not `Sendable`, but PCRE2 never changes a pattern after compiling it.
  private let address: UInt

  var pointer: OpaquePointer? { OpaquePointer(bitPattern: address) }

  /// Compiles with a callout before each item, from which ``PCRESearch`` polls the budget.
  init(_ text: String, _ options: UInt32 = 0) throws(RegularExpressionError) {
    (self.text, self.options) = (text, options)
    var (code, status) = Self.compile(text, options | PCRE2_AUTO_CALLOUT)
    if status == PCRE2_ERROR_PATTERN_TOO_LARGE {
      // Callouts take space. One callout per starting position still allows an interrupt.
      (code, status) = Self.compile("(?C0)" + text, options)
    }
    guard let code else {
      let reason = Self.message(for: status)
      throw status == PCRE2_ERROR_LOOKBEHIND_NOT_FIXED_LENGTH
        ? .unsupported(reason) : .invalid(reason)
    }
    address = UInt(bitPattern: code)
  }

  deinit { pcre2_code_free_8(pointer) }

  var groupCount: Int {
    var count: UInt32 = 0
    pcre2_pattern_info_8(pointer, UInt32(PCRE2_INFO_CAPTURECOUNT), &count)
    return Int(count)
  }

  /// 0 if the pattern has no such group.
  func number(ofGroup name: String) -> Int {
    max(0, Int(pcre2_substring_number_from_name_8(pointer, name)))
  }

  /// PCRE2's error number for a pattern; nil if the pattern compiles.
  static func error(in text: String) -> Int32? {
    let (code, status) = compile(text, 0)
    pcre2_code_free_8(code)
    return code == nil ? status : nil
  }

  static func message(for status: Int32) -> String {
    var buffer = [UInt8](repeating: 0, count: 256)
    let count = pcre2_get_error_message_8(status, &buffer, 256)
    return String(decoding: buffer.prefix(max(0, Int(count))), as: UTF8.self)
  }

  private static func compile(_ text: String, _ options: UInt32) -> (OpaquePointer?, Int32) {
    var (status, offset): (Int32, Int) = (0, 0)
    // `\C` could end a match inside a character.
    let options = options | PCRE2_UTF | PCRE2_NEVER_BACKSLASH_C
    let code = pcre2_compile_8(text, text.utf8.count, options, &status, &offset, nil)
    return (code, status)
  }
}
