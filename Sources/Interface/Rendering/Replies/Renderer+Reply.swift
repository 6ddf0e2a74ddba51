import EngineAPI

extension Renderer {
  /// Writes a RESP reply as `redis-cli` does.
  ///
  /// | format | like |
  /// | --- | --- |
  /// | aligned, box, vertical | `redis-cli` on a terminal |
  /// | json, jsonl | one line of JSON for a reply |
  /// | csv | `redis-cli --csv` |
  /// | tsv and the rest | `redis-cli` into a pipe |
  ///
  /// `OK` is by far the most common reply in scripts, so a fast path writes it from a constant.
  func render(_ reply: Reply, to output: any TextOutput) {
    if case .status("OK") = reply, presentation.format.writesBareStatus {
      output.write(Self.okLine)
      return
    }
    var bytes = spareBytes.take() ?? []
    bytes.removeAll(keepingCapacity: true)
    defer { if bytes.capacity <= Self.spareSizeBytesMax { spareBytes = bytes } }
    let plain = PlainReply(interrupt: interrupt)
    switch presentation.format {
    case .aligned, .box, .vertical, .graph:
      write(terminal: reply, to: &bytes)
    case .json, .jsonl: plain.writeJSON(reply, to: &bytes)
    case .csv: plain.writeCSV(reply, to: &bytes)
    case .tsv, .markdown, .html, .insert: plain.writeRaw(reply, to: &bytes)
    }
    // Print nothing if interrupted: a partial reply could be mistaken for a complete one.
    guard !interrupt.isSet else { return }
    switch presentation.format {
    case .aligned, .box, .vertical, .graph: output.write(bytes)
    default:
      bytes.append(0x0A)
      dataOutput(output).write(bytes)
    }
  }

  /// At an interactive prompt, shows only the head and tail of a long list; the user can request
  /// the rest.
  private func write(terminal reply: Reply, to bytes: inout [UInt8]) {
    let writer = TerminalReply(palette: palette, interrupt: interrupt)
    if case .bulk(let text) = reply, ReportText.isReport(text) {
      return writer.write(.verbatim(format: "txt", text), indentation: 0, to: &bytes)
    }
    guard presentation.hasPrompt, let linesMax = presentation.linesShownMax,
      let ends = ListEnds(of: reply, linesMax: linesMax, width: presentation.width, writer)
    else { return writer.write(reply, indentation: 0, to: &bytes) }
    for element in ends.head { bytes += element }
    let counts = "\(ProgressLine.grouped(ends.hiddenCount)) of \(ProgressLine.grouped(ends.count))"
    let (dots, separator) = presentation.usesASCII ? ("...", ", ") : ("…", " · ")
    let gap = "\(dots) \(counts) not shown\(separator)\(Self.lastShowsAll)"
    bytes += Array(palette.painted(gap, as: .dim).utf8) + [0x0A]
    for element in ends.tail { bytes += element }
  }

  private static let okLine = Array("OK\n".utf8)
}

extension OutputFormat {
  /// Whether this format prints a status reply verbatim.
  fileprivate var writesBareStatus: Bool {
    switch self {
    case .aligned, .box, .vertical, .graph, .tsv, .markdown, .html, .insert: true
    case .json, .jsonl, .csv: false
    }
  }
}
