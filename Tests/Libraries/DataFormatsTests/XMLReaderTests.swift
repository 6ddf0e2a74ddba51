import EngineAPI
import Testing

@testable import DataFormats

@Suite struct XMLReaderTests {
  private func events(of xml: String) -> String {
    let reader = XMLReader(text: Array(xml.utf8)) { EngineError("", .syntax, "\($1): \($0)") }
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
    return result
  }

  @Test(arguments: [
    ("<p:a p:b = 'x&lt;' c=\"\"><d/>t</p:a >", "(a b=x< c=(d)t)"),
    ("<a>&amp;&#x41;<!-- > ' --><![CDATA[<b> &amp;]]></a>", "(a&A<b> &amp;)"),
    ("<?x it's > ?><!DOCTYPE a [<!ENTITY e '>'>]><a>&e;</a>", "(a>)"),
    ("<!DOCTYPE a [<!ENTITY e SYSTEM 'secret.txt'>]><a>&e;</a>", "(a)"),
    ("<?xml version='1.0' encoding='ISO-8859-1'?><a>é</a>", "(aé)"),
    ("<a>\n<b></a>", "2: mismatched tag"), ("<a>", "1: no element found"),
    ("<a>&nothing;</a>", "1: undefined entity"),
    ("<a b=1></a>", "1: not well-formed (invalid token)"),
  ])
  func `a text must be well-formed, and its references are replaced`(xml: String, read: String) {
    #expect(events(of: xml) == read)
  }

  @Test func `a tag and a text can span chunks`() {
    let long = String(repeating: ">é", count: 100_000)
    #expect(events(of: "<a b='\(long)'>\(long)</a>") == "(a b=\(long)\(long))")
  }

  @Test func `a small text cannot exhaust the stack or the memory`() {
    let chain = (1...300).map { "<!ENTITY e\($0) '&e\($0 - 1);'>" }.joined()
    #expect(events(of: "<!DOCTYPE a [\(chain)]><a/>") == "1: it declares more than 256 entities")
    let wide = "<!ENTITY e '\(String(repeating: "x", count: 400_000))'>"
    let uses = String(repeating: "&e;", count: 80)
    #expect(events(of: "<!DOCTYPE a [\(wide)]><a>\(uses)</a>") == "1: its entities expand too much")
    let deep = String(repeating: "<a>", count: 10_001)
    #expect(events(of: deep) == "1: its elements are nested too deeply")
  }
}
