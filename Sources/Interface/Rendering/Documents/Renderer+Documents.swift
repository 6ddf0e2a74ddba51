import EngineAPI

extension Renderer {
  /// Writes documents in `mongosh` style on a terminal, and otherwise as relaxed Extended JSON, one
  /// per line.
  func render(_ source: any DocumentSource, to output: any TextOutput) throws(EngineError) {
    let isShell = presentation.showsShellValues
    var sink = LineSink(isShell ? output : dataOutput(output), interrupt: interrupt)
    defer { sink.flush() }
    let isArray = isShell || presentation.format == .json
    if !isArray, try renderLines(source, to: &sink) { return }
    var shell = ShellValue(palette: palette)
    if presentation.tableWidthMax != nil { shell.lineColumns = presentation.width - 1 }
    var count = 0
    while !sink.isClosed, let batch = try source.nextBatch() {
      for document in batch where !sink.isClosed {
        if isArray { sink.append(count == 0 ? (isShell ? "[\n" : "[") : ",\n") }
        count += 1
        if isShell {
          sink.append("  " + shell.text(of: ExtendedJSON.canonical(document), indentation: 2))
        } else {
          sink.append { ExtendedJSON.write(relaxed: document, to: &$0) }
          if !isArray { sink.endLine() }
        }
      }
      sink.flush()
      if presentation.hasPrompt, source.continuation != nil { break }
    }
    defer {
      if presentation.hasPrompt, let next = source.continuation { sink.line(next) }
    }
    guard isArray else { return }
    if count == 0 {
      sink.line(isShell ? palette.painted("(no documents)", as: .dim) : "[]")
    } else {
      sink.line(isShell ? "\n]" : "]")
    }
  }

  /// Lets the source serialize its own documents.
  /// - Returns: false if the source does not support that.
  private func renderLines(_ source: any DocumentSource, to sink: inout LineSink)
    throws(EngineError) -> Bool
  {
    while !sink.isClosed {
      let count = try sink.append { (bytes) throws(EngineError) in
        try source.writeLines(to: &bytes)
      }
      guard let count else { return false }
      if count == 0 { break }
      sink.flush()
      if presentation.hasPrompt, let next = source.continuation {
        sink.line(next)
        break
      }
    }
    return true
  }

  /// Writes a single typed value.
  func render(value: Value, to output: any TextOutput) {
    if presentation.showsShellValues {
      return render(value: ExtendedJSON.canonical(value), to: output)
    }
    var bytes: [UInt8] = []
    ExtendedJSON.write(relaxed: value, to: &bytes)
    bytes.append(0x0A)
    dataOutput(output).write(bytes)
  }

  /// Writes a single JSON value. As in `mongosh`, a string is shown without quotes.
  func render(value: JSON, to output: any TextOutput) {
    if presentation.showsShellValues {
      if case .string(let text) = value {
        output.write(VisibleText.lines(ArraySlice(text.utf8)).joined(separator: "\n") + "\n")
      } else {
        output.write(ShellValue(palette: palette).text(of: value) + "\n")
      }
    } else {
      write(line: ExtendedJSON.relaxed(value), to: output)
    }
  }

  /// Writes an HTTP-style response: the status and indented body in human-readable formats, and
  /// otherwise only the body.
  func render(_ response: Response, to output: any TextOutput) {
    guard presentation.format.isHumanReadable else {
      return response.isJSON
        ? write(line: response.json, to: output) : write(plain: response.body, to: output)
    }
    let status = response.status
    let role: Figure.Role = status < 300 ? .good : status < 400 ? .warning : .bad
    let reason = HTTPStatus.reason(of: status)
    output.write(palette.painted(reason.isEmpty ? "\(status)" : "\(status) \(reason)", as: role))
    output.write(Self.newline)
    if response.body.isEmpty { return }
    guard response.isJSON else { return write(plain: response.body, to: output) }
    output.write(fittedText(of: response.json) + "\n")
  }

  /// Indented JSON. Beside panes it is compact instead, if only that fits the window.
  private func fittedText(of value: JSON) -> String {
    let printer = PrettyJSON(palette: palette)
    let text = printer.text(of: value)
    guard let width = presentation.tableWidthMax, let linesMax = presentation.linesShownMax,
      text.utf8.count(where: { $0 == 0x0A }) + 2 > linesMax, text.utf8.count < 4 * width * linesMax
    else { return text }
    let compact = printer.compactText(of: value)
    let lines = compact.split(separator: "\n").map(String.init)
    return Canvas.rowCount(ofColored: lines, columns: width) < linesMax ? compact : text
  }

  /// Writes a body that is not JSON, such as a text table, and ends it with a newline.
  private func write(plain text: [UInt8], to output: any TextOutput) {
    let lines = VisibleText.lines(text[...])
    output.write(lines.joined(separator: "\n") + (text.last == 0x0A ? "" : "\n"))
  }

  /// Writes one line of JSON.
  func write(line value: JSON, to output: any TextOutput) {
    var bytes: [UInt8] = []
    value.write(to: &bytes, spaced: true)
    bytes.append(0x0A)
    dataOutput(output).write(bytes)
  }
}

extension Presentation {
  /// Whether documents are written in `mongosh` syntax instead of JSON.
  var showsShellValues: Bool { isTerminal && format.isHumanReadable }
}

extension OutputFormat {
  /// Whether the format is meant for people instead of programs.
  var isHumanReadable: Bool { [.aligned, .box, .vertical, .graph].contains(self) }
}

/// The reason phrases of the HTTP status codes that the search engine returns.
enum HTTPStatus {
  static func reason(of status: Int) -> String {
    switch status {
    case 200: "OK"
    case 201: "Created"
    case 202: "Accepted"
    case 204: "No Content"
    case 400: "Bad Request"
    case 404: "Not Found"
    case 405: "Method Not Allowed"
    case 406: "Not Acceptable"
    case 408: "Request Timeout"
    case 409: "Conflict"
    case 413: "Content Too Large"
    case 429: "Too Many Requests"
    case 500: "Internal Server Error"
    case 503: "Service Unavailable"
    default: ""
    }
  }
}
