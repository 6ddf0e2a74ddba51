import DateTime
import EngineAPI

/// Formats values as the prompt prints them, `{ _id: 1, name: 'Ann' }`, up to a maximum length.
enum ShellText {
  static let lengthMax = 200
  private static let lineCountMax = 5000
  /// The prompt splits a document that would extend beyond this column.
  private static let columnsMax = 71

  /// A value on one line, which ends with `…` if it is longer than `lengthMax`.
  static func line(_ view: BSONView, lengthMax: Int = lengthMax) -> String {
    var text = ""
    append(view, to: &text, sizeBytesMax: 4 * lengthMax)
    return text.count > lengthMax ? text.prefix(lengthMax - 1) + "…" : text
  }

  static func line(_ value: BSONValue, lengthMax: Int = lengthMax) -> String {
    BSONDocument([("", value)]).withView { view in
      view.field("").map { line($0, lengthMax: lengthMax) } ?? ""
    }
  }

  /// The whole values of a document, with nested fields under dotted names.
  static func fields(_ view: BSONView, path: String = "") -> [ItemField] {
    var fields: [ItemField] = []
    if view.type == .document {
      var elements = view.elements
      while let element = elements.next() {
        let name = String(decoding: element.nameBytes, as: UTF8.self)
        fields += self.fields(element.view, path: path.isEmpty ? name : "\(path).\(name)")
      }
    }
    guard fields.isEmpty else { return fields }
    var text: String = ""
    append(view, to: &text, sizeBytesMax: 1 << 30)
    return [ItemField(path, text)]
  }

  /// A whole document, indented. A long string continues on the next lines.
  static func lines(_ view: BSONView) -> [String] {
    var lines: [String] = []
    append(view, name: "", suffix: "", indent: "", to: &lines)
    guard lines.count > lineCountMax else { return lines }
    return lines.prefix(lineCountMax) + ["… (findOne prints the remaining lines)"]
  }

  private static func append(
    _ view: BSONView, name: String, suffix: String, indent: String, to lines: inout [String]
  ) {
    var text = ""
    let brackets = brackets(of: view)
    append(view, to: &text, sizeBytesMax: brackets == nil ? 64 << 10 : 4 * columnsMax)
    guard let brackets, text.count > max(2, columnsMax - indent.count) else {
      var rest = Substring(indent + name + text + suffix)
      while !rest.isEmpty {
        lines.append(String(rest.prefix(lengthMax)))
        rest = rest.dropFirst(lengthMax)
      }
      return
    }
    lines.append(indent + name + brackets.open)
    var elements = view.elements
    var next = elements.next()
    while let element = next, lines.count <= lineCountMax {
      next = elements.next()
      append(
        element.view, name: label(of: element, in: view), suffix: next == nil ? "" : ",",
        indent: indent + "  ", to: &lines)
    }
    lines.append(indent + brackets.close + suffix)
  }

  /// Appends a value, but stops soon after `text` has grown beyond `sizeBytesMax`.
  private static func append(_ view: BSONView, to text: inout String, sizeBytesMax: Int) {
    guard let brackets = brackets(of: view) else {
      return text += scalar(view, sizeBytesMax: sizeBytesMax)
    }
    text += brackets.open
    var (elements, isEmpty) = (view.elements, true)
    while text.utf8.count <= sizeBytesMax, let element = elements.next() {
      text += (isEmpty ? " " : ", ") + label(of: element, in: view)
      append(element.view, to: &text, sizeBytesMax: sizeBytesMax)
      isEmpty = false
    }
    text += (isEmpty ? "" : " ") + brackets.close
  }

  private static func brackets(of view: BSONView) -> (open: String, close: String)? {
    view.type == .document ? ("{", "}") : view.type == .array ? ("[", "]") : nil
  }

  private static func label(of element: BSONElement, in parent: BSONView) -> String {
    guard parent.type == .document else { return "" }
    let bytes = element.nameBytes
    let isIdentifier =
      bytes.first.map { !ASCII.isDigit($0) } == true
      && bytes.allSatisfy { ASCII.isWord($0) || $0 == UInt8(ascii: "$") }
    return (isIdentifier ? element.name : quoted(element.name)) + ": "
  }

  private static func scalar(_ view: BSONView, sizeBytesMax: Int) -> String {
    if view.type == .string {
      let text = String(decoding: view.utf8.prefix(sizeBytesMax), as: UTF8.self)
      return quoted(view.utf8.count > sizeBytesMax ? text + "…" : text)
    }
    if view.sizeBytes > 64 << 10 { return "(\(view.type.name) of \(view.sizeBytes) B)" }
    switch view.value {
    case .null: return "null"
    case .bool(let flag): return "\(flag)"
    case .date(let time):
      return "ISODate('\(InstantText.text(ofMilliseconds: time, extendsYear: true))')"
    case .regex(let pattern, let options): return "/\(pattern)/\(options)"
    case let value: return BSONScalar(value).text
    }
  }

  private static func quoted(_ text: String) -> String {
    let marks: [Unicode.Scalar] = ["'", "\"", "`"]
    let mark = marks.first { !text.unicodeScalars.contains($0) } ?? "'"
    var result = String(mark)
    for scalar in text.unicodeScalars {
      switch scalar {
      case mark, "\\": result += "\\\(scalar)"
      case "\0"..<" ": result += scalar.escaped(asASCII: true)
      default: result.unicodeScalars.append(scalar)
      }
    }
    return result + String(mark)
  }
}
