import EngineAPI
import Testing

@testable import DataFormats

@Suite struct DecodedInputTests {
  /// Delivers one byte at a time, as a pipe may.
  private final class Trickle: InputSource {
    private var rest: ArraySlice<UInt8>
    let sizeBytes: Int? = nil

    init(_ bytes: [UInt8]) { rest = bytes[...] }

    func waitForInput(milliseconds: Int?) -> Bool { true }

    func read(into buffer: UnsafeMutableRawBufferPointer) -> Int {
      guard let byte = rest.popFirst() else { return 0 }
      buffer[0] = byte
      return 1
    }
  }

  // The bytes are those that iconv writes.
  @Test(
    arguments: [
      ("windows-1250", [0xA3, 0xF3, 0x64, 0x9F], "Łódź"), ("iso-8859-15", [0x35, 0xA4], "5€"),
      ("latin1", [0x35, 0x80], "5€"), ("cp1254", [0xDD, 0xFE], "İş"), ("macintosh", [0x8E], "é"),
      ("koi8-r", [0xE4, 0xC1], "Да"), ("shift_jis", [0x95, 0x5C], "表"), ("gbk", [0xD6, 0xD0], "中"),
      ("utf-16", [0x61, 0, 0x3D, 0xD8, 0, 0xDE], "a😀"), ("utf-16", [0xFE, 0xFF, 0, 0x61], "a"),
      ("", [0xFF, 0xFE, 0, 0, 0x61, 0, 0, 0], "a"), ("", [0xEF, 0xBB, 0xBF, 0x61], "a"),
      ("", Array("+/v8".utf8), "+/v8"), ("utf-8", [], ""),
      ("utf-8", [0x61, 0x0A, 0x4D, 0xFC, 0x6C], "line 2 is not valid utf-8: M\\xfc"),
      ("utf-8", [0x61, 0xC3], "line 1 is not valid utf-8: a\\xc3"),
      ("shift_jis", [0x61, 0x0A, 0x62, 0x82, 0x0A], "line 2 is not valid shift_jis: b\\x82"),
      ("euc-kr", [0x8C, 0x63], "똠"), ("WIN1250", [0xA3], "Ł"),
      ("gbk", [0xEF, 0xBB, 0xBF, 0x61], "its byte order mark declares utf-8, not gbk"),
      ("../x", [], "there is no encoding '../x'"),
    ] as [(String, [UInt8], String)])
  func `text is in the declared encoding, however it arrives`(
    name: String, bytes: [UInt8], expected: String
  ) {
    for source in [MemoryInput(bytes), Trickle(bytes)] as [any InputSource] {
      do throws(EngineError) {
        let encoding = name.isEmpty ? nil : try TextEncoding(option: name)
        let text = try DecodedInput(source, as: encoding).readAll()
        #expect(String(decoding: text, as: UTF8.self) == expected)
      } catch { #expect(error.message == expected) }
    }
  }

  @Test func `undeclared bytes pass through`() throws {
    #expect(try DecodedInput(MemoryInput([0x61, 0xFC, 0xFF])).readAll() == [0x61, 0xFC, 0xFF])
  }
}
