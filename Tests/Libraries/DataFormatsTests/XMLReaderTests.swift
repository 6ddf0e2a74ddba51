import EngineAPI
import Testing

@testable import DataFormats

@Suite struct XMLReaderTests {
  @Test func `a tag is scanned once, however many brackets its attribute values contain`() throws {
    for count in [1000, 2000] {
      let brackets = String(repeating: ">", count: count)
      let reader = XMLReader(MemoryInput("<c a='\(brackets)' b=\"'>\"/>"))
      #expect(try reader.next() == .open)
      #expect(reader.attributeText("a") == brackets && reader.attributeText("b") == "'>")
      #expect(reader.scannedCount < count + 20)
    }
  }

  @Test(arguments: [
    ("a &amp; b &#x41;&#66; &lt;", "a & b AB <"), ("&&; &nothing; &", "&&; &nothing; &"),
    ("<!-- > ' -->x<!---->y", "xy"), ("<![CDATA[a > <b> &amp; ']]>c", "a > <b> &amp; 'c"),
    (String(repeating: "&", count: 300_000), String(repeating: "&", count: 300_000)),
  ])
  func `text is decoded according to the XML rules`(xml: String, text: String) throws {
    let reader = XMLReader(MemoryInput(xml))
    var read: [UInt8] = []
    while let event = try reader.next() { if event == .text { read += reader.text } }
    #expect(String(decoding: read, as: UTF8.self) == text)
  }

  @Test(arguments: [
    ("<p:a p:b = 'x&lt;' c=\"\"><d/>t</p:a >", "(a b=x< c=(d)t)"),
    ("<?x it's > ?><!DOCTYPE a [<!-- it's --><!ENTITY e '>'>]><a/>", "(a)"),
    ("<a>\n<b></a>", "2: </a> has no matching start tag"), ("<a>", "1: <a> is not closed"),
    ("<p:a></q:a>", "1: </q:a> has no matching start tag"), ("<a", "1: a tag is not closed"),
    ("<!-->", "1: a tag is not closed"), ("<>", "1: a tag has no valid name"),
    ("</>", "1: a tag has no valid name"), ("<a<b/>", "1: a tag has no valid name"),
    ("<a b/>", "1: an attribute has no quoted value"),
    ("<a b=1></a>", "1: an attribute has no quoted value"),
  ])
  func `a checked text must be well-formed`(xml: String, expected: String) {
    let reader = XMLReader(checking: Array(xml.utf8)) { EngineError("", .syntax, "\($1): \($0)") }
    var result = ""
    do throws(EngineError) {
      while let event = try reader.next() {
        switch event {
        case .open: result += "(\(reader.name)" + reader.attributes.map { " \($0)=\($1)" }.joined()
        case .close: result += ")"
        case .text: result += String(decoding: reader.text, as: UTF8.self)
        }
      }
    } catch { result = error.message }
    #expect(result == expected)
  }
}
