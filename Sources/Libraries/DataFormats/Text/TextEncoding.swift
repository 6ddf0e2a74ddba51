import CICU
import Core

/// A character encoding that ICU can convert.
public struct TextEncoding: Equatable, Sendable {
  public static let utf8 = TextEncoding(name: "utf-8", converterName: "UTF-8")
  /// The encodings that an error suggests.
  static let commonNames = """
    windows-1252 (Western Europe, the Americas), windows-1250 (Central Europe), windows-1251 \
    (Cyrillic), windows-1254 (Turkish), macintosh, shift_jis, gbk, big5, euc-kr and utf-16le
    """

  /// The name as it was declared, in lowercase.
  public let name: String
  let converterName: String

  private init(name: String, converterName: String) {
    self.name = name
    self.converterName = converterName
  }

  public static func == (a: TextEncoding, b: TextEncoding) -> Bool {
    a.converterName == b.converterName
  }

  /// Looks up any common name, such as `cp1250`, `ISO-8859-15` or `UTF8`.
  public init?(named name: String) {
    // To ICU, an empty name is the system's encoding, and a comma begins options.
    guard !name.isEmpty, !name.contains(","), let converter = icu_open(name) else { return nil }
    defer { icu_close(converter) }
    self.init(name: name.lowercased(), converterName: String(cString: icu_name(converter)))
  }

  /// The encoding of an `encoding=` option. As in a browser, a name such as `latin1` or `euc-kr`
  /// means the larger code page that Windows writes under it, and `utf-16` is little-endian.
  ///
  /// **Source:** WHATWG, Encoding Standard, "Names and labels".
  public init(option name: String) throws(EngineError) {
    let meanings = [
      "latin1": "windows-1252", "iso88591": "windows-1252", "latin5": "windows-1254",
      "iso88599": "windows-1254", "tis620": "windows-874", "euckr": "windows-949",
      "cp949": "windows-949", "uhc": "windows-949", "gb2312": "gbk", "utf16": "utf-16le",
    ]
    let label = name.lowercased().filter { $0.isLetter || $0.isNumber }
    let codePage = label.hasPrefix("win125") ? "windows-" + label.dropFirst(3) : nil
    guard let named = TextEncoding(named: meanings[label] ?? codePage ?? name) else {
      throw EngineError(
        "usage", .usage, "there is no encoding '\(name)'",
        hint: "Common encodings are \(Self.commonNames).")
    }
    self = named
  }

  /// A hint to declare an encoding with an option, such as `encoding=NAME`.
  public static func advice(option: String) -> String {
    "Name the file's encoding with `\(option)`. Common ones are \(commonNames)."
  }

  /// The encoding that a byte order mark at the start of a text declares, and the mark's size.
  public static func byteOrderMark(in head: ArraySlice<UInt8>)
    -> (encoding: TextEncoding, sizeBytes: Int)?
  {
    let start = head.prefix(4).map { CChar(truncatingIfNeeded: $0) }
    var size: Int32 = 0
    // ICU also knows the signatures of obsolete encodings, which ordinary text can begin with.
    guard let name = icu_signature(start, Int32(start.count), &size).map({ String(cString: $0) }),
      ["UTF-8", "UTF-16", "UTF-32"].contains(where: name.hasPrefix)
    else { return nil }
    return (TextEncoding(name: name.lowercased(), converterName: name), Int(size))
  }
}
