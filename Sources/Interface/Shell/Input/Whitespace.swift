/// ASCII whitespace: space, tab, line feed, vertical tab, form feed and carriage return.
///
/// Scripts are scanned byte by byte, so the test is defined in this module, where the compiler can
/// inline it.
enum Whitespace {
  static func contains(_ byte: UInt8) -> Bool { byte == 0x20 || (0x09...0x0D).contains(byte) }
}
