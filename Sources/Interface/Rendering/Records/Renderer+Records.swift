import EngineAPI

extension Renderer {
  /// Writes records as a table in human-readable and tabular formats, and otherwise as one JSON
  /// object per line.
  func render(records: [JSON], to output: any TextOutput) {
    switch presentation.format {
    case .json:
      let lines = records.map { $0.serialized(spaced: true) }
      dataOutput(output).write("[\(lines.joined(separator: ",\n"))]\n")
    case .jsonl, .tsv:
      var sink = LineSink(dataOutput(output), interrupt: interrupt)
      sink.reserve()
      for record in records where !sink.isClosed {
        sink.append { record.write(to: &$0, spaced: true) }
        sink.endLine()
      }
      sink.flush()
    case .aligned, .box, .vertical, .graph, .csv, .markdown, .html, .insert:
      if records.isEmpty {
        if presentation.isTerminal {
          output.write(palette.painted("(no records)", as: .dim) + "\n")
        }
        return
      }
      // An in-memory row list never throws.
      try? render(RecordTable.rows(of: records), to: output)
    }
  }

  /// Writes a command tag, preceded on a terminal by the engine's notices.
  ///
  /// When output is not a terminal, notices go to standard error: see ``render(noticesOf:to:)``.
  func render(tag: String, notices: [Notice], to output: any TextOutput) {
    if presentation.isTerminal { write(notices: notices, to: output) }
    switch presentation.format {
    case .aligned, .box, .vertical, .graph, .tsv:
      guard !tag.isEmpty else { return }
      if tag.utf8.withContiguousStorageIfAvailable(VisibleText.isPlain) == true {
        output.write(tag)
        return output.write(Self.newline)
      }
      // The definition returned by DESCRIBE spans several lines.
      for line in VisibleText.lines(ArraySlice(tag.utf8)) {
        output.write(line)
        output.write("\n")
      }
    case .json, .jsonl: write(line: ["tag": .string(tag)], to: output)
    case .csv, .markdown, .html, .insert: break
    }
  }

  /// Writes only an outcome's notices, for standard error when ``render(_:to:)`` omits them.
  public func render(noticesOf outcome: Outcome, to output: any TextOutput) {
    write(notices: outcome.notices, to: output)
  }

  /// Writes the notices that a statement raised before it failed.
  public func render(noticesOf error: EngineError, to output: any TextOutput) {
    write(notices: error.notices, to: output)
  }

  func write(notices: [Notice], to output: any TextOutput) {
    for notice in notices {
      let label = palette.painted(notice.severity.rawValue + ":", as: .warning)
      let lines = VisibleText.lines(ArraySlice(notice.body.utf8))
      output.write("\(label) \(lines.joined(separator: "\n"))\n")
    }
  }

  /// Reports that a statement is blocked.
  func renderBlocked(waitingFor session: String?, to output: any TextOutput) {
    switch presentation.format {
    case .json, .jsonl:
      var members = [JSON.Member("blocked", true)]
      if let session { members.append(JSON.Member("waitsFor", .string(session))) }
      write(line: .object(members), to: output)
    default:
      let text = session.map { "(waits for session \(VisibleText.line($0)))" } ?? "(waits)"
      output.write(palette.painted(text, as: .warning) + "\n")
    }
  }

  /// Writes a query plan as a figure, or the figure's structure as JSON.
  func render(plan figure: Figure, to output: any TextOutput) {
    switch presentation.format {
    case .json, .jsonl: write(line: JSON(reflecting: figure), to: output)
    default: render(figure, to: output)
    }
  }

  /// Writes a view as a figure, or its data as JSON.
  func render(view name: String, _ viewModel: any ViewModel, to output: any TextOutput) {
    switch presentation.format {
    case .json, .jsonl:
      write(line: ["view": .string(name), "data": JSON(reflecting: viewModel)], to: output)
    default: render(viewModel.figure(), to: output)
    }
  }
}
