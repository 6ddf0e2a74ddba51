import DataFormats
import EngineAPI

/// An element of a parsed XML tree.
struct XMLElement {
  enum Part {
    case element(XMLElement)
    case text(String)
  }

  var name: String
  var attributes: [(name: String, value: String)] = []
  var parts: [Part] = []

  init(name: String) { self.name = name }

  /// Parses a whole document iteratively, limiting its depth to the maximum nesting of values.
  init(parsing text: [UInt8], _ context: QueryContext) throws(EngineError) {
    let reader = XMLReader(text, format: "XML")
    var (open, root): ([XMLElement], XMLElement?) = ([], nil)
    var content: [UInt8] = []
    while let event = try reader.next() {
      try context.step()
      guard event != .text else {
        content += reader.text
        continue
      }
      let text = Self.trimmed(String(decoding: content, as: UTF8.self))
      content.removeAll()
      if !text.isEmpty, let last = open.indices.last { open[last].parts.append(.text(text)) }
      if event == .open {
        guard open.count < Lists.depthMax / 2 else { throw .tooDeep() }
        open.append(XMLElement(name: reader.name))
        open[open.count - 1].attributes = reader.attributes
      } else if open.count > 1 {
        let done = open.removeLast()
        open[open.count - 1].parts.append(.element(done))
      } else {
        let done = open.popLast()
        root = root ?? done
      }
    }
    guard let root else { throw reader.error("there is no element") }
    self = root
  }

  /// Trims each line, and joins the non-empty lines with spaces.
  private static func trimmed(_ text: String) -> String {
    text.split(whereSeparator: \.isNewline).map { line in
      String(
        decoding: Texts.trim(Array(line.utf8), left: true, right: true), as: UTF8.self)
    }.filter { !$0.isEmpty }.joined(separator: " ")
  }

  var elements: [XMLElement] {
    parts.compactMap { if case .element(let element) = $0 { element } else { nil } }
  }

  var text: String {
    parts.compactMap { if case .text(let text) = $0 { text } else { nil } }.joined(separator: " ")
  }

  /// The element as an APOC map, such as `{_type: 'book', id: 'b1', _children: [{_type: 'title',
  /// _text: 'Midnight Rain'}]}`.
  /// - Parameter isSimple: whether children are keyed by their element names, as in `_title: {…}`.
  func value(isSimple: Bool) -> GraphValue {
    var map = GraphMap(entries: [.init(name: "_type", value: .text(name))])
    for attribute in attributes { map.set(attribute.name, .text(attribute.value)) }
    let elements = elements
    if elements.isEmpty {
      if !text.isEmpty { map.set("_text", .text(text)) }
      return .map(map)
    }
    guard isSimple else {
      map.set(
        "_children",
        .list(
          parts.map { part in
            switch part {
            case .element(let element): element.value(isSimple: false)
            case .text(let text): .text(text)
            }
          }))
      return .map(map)
    }
    if !text.isEmpty { map.set("_text", .text(text)) }
    for name in elements.map(\.name) where map["_" + name] == nil {
      let values = elements.filter { $0.name == name }.map { $0.value(isSimple: true) }
      map.set("_" + name, values.count == 1 ? values[0] : .list(values))
    }
    return .map(map)
  }
}

extension XMLReader {
  /// - Parameter format: what the file should be, for error messages.
  convenience init(_ text: [UInt8], format: String) {
    self.init(text: text) { .argument("Invalid \(format) in line \($1): \($0)") }
  }
}

/// The subset of XPath that selects elements by name, position, attribute and text.
///
///     /catalog/book[@id='b1']    //book[price='5.95']/title    /catalog/*[2]
struct XMLPath {
  private struct Step {
    /// Whether the step is `//`, which matches descendants at any depth.
    var matchesDescendants = false
    /// The element name to match; nil for `*`.
    var name: String?
    var tests: [Test] = []
  }

  private enum Test {
    case position(Int)
    case attribute(String, String?)
    case child(String, String?)
  }

  private var steps: [Step] = []

  init(_ text: String) throws(EngineError) {
    var rest = Substring(text)
    while !rest.isEmpty {
      var step = Step()
      if rest.hasPrefix("//") {
        step.matchesDescendants = true
        rest.removeFirst(2)
      } else if rest.hasPrefix("/") {
        rest.removeFirst()
      } else if !steps.isEmpty {
        throw Self.invalidPathError(text)
      }
      let name = rest.prefix { $0 != "/" && $0 != "[" }
      rest = rest.dropFirst(name.count)
      if name.isEmpty || name == "." {
        guard rest.isEmpty, !step.matchesDescendants else { throw Self.invalidPathError(text) }
        break
      }
      guard name.allSatisfy({ $0.isLetter || $0.isNumber || "_-.*".contains($0) }) else {
        throw Self.invalidPathError(text)
      }
      step.name = name == "*" ? nil : String(name)
      while rest.first == "[" {
        guard let end = rest.firstIndex(of: "]"),
          let test = Self.test(rest[..<end].dropFirst())
        else { throw Self.invalidPathError(text) }
        step.tests.append(test)
        rest = rest[rest.index(after: end)...]
      }
      steps.append(step)
    }
  }

  private static func invalidPathError(_ text: String) -> EngineError {
    .argument(
      "The path \(text) is not supported; use /a/b, //b, *, [2], [@id='1'] or [name='Ann']")
  }

  private static func test(_ text: Substring) -> Test? {
    if let position = Int(text) { return .position(position) }
    let parts = text.split(separator: "=", maxSplits: 1)
    guard let first = parts.first else { return nil }
    let name = first.filter { $0 != " " }
    var value: String?
    if parts.count > 1 {
      let quoted = Texts.trim(Array(parts[1].utf8), left: true, right: true)
      guard quoted.count > 1, quoted.first == quoted.last,
        quoted[0] == UInt8(ascii: "'") || quoted[0] == UInt8(ascii: "\"")
      else { return nil }
      value = String(decoding: quoted.dropFirst().dropLast(), as: UTF8.self)
    }
    return name.hasPrefix("@") ? .attribute(String(name.dropFirst()), value) : .child(name, value)
  }

  /// The elements that the path selects, in document order.
  func elements(of root: XMLElement, _ context: QueryContext) throws(EngineError) -> [XMLElement] {
    guard !steps.isEmpty else { return [root] }
    var document = XMLElement(name: "")
    document.parts = [.element(root)]
    var found = [document]
    for step in steps {
      var next: [XMLElement] = []
      for element in found {
        var candidates = step.matchesDescendants ? Self.descendants(of: element) : element.elements
        try context.poll(taking: candidates.count * 64)
        candidates.removeAll { step.name != nil && $0.name != step.name }
        for test in step.tests { candidates = Self.filter(candidates, by: test) }
        next += candidates
      }
      found = next
    }
    return found
  }

  private static func descendants(of element: XMLElement) -> [XMLElement] {
    var (found, open): ([XMLElement], [XMLElement]) = ([], element.elements.reversed())
    while let next = open.popLast() {
      found.append(next)
      open += next.elements.reversed()
    }
    return found
  }

  private static func filter(_ elements: [XMLElement], by test: Test) -> [XMLElement] {
    switch test {
    case .position(let position):
      elements.indices.contains(position - 1) ? [elements[position - 1]] : []
    case .attribute(let name, let value):
      elements.filter { element in
        element.attributes.contains { $0.name == name && (value == nil || $0.value == value) }
      }
    case .child(let name, let value):
      elements.filter { element in
        element.elements.contains { $0.name == name && (value == nil || $0.text == value) }
      }
    }
  }
}
