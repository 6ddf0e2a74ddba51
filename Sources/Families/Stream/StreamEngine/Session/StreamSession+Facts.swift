import EngineAPI

/// The facts of a command, a query, a tool's line or a driver's request.
extension StreamSession {
  func facts(of submission: Submission) -> StatementFacts? {
    switch submission {
    case .text(let bytes, _):
      let isSecret = PasswordField.hasValue(inData: ArraySlice(bytes))
      return Self.facts(ofLine: StatementScanner.body(of: Array(bytes)))?
        .holdingCredential(if: isSecret)
    case .words(let words):
      if let request = try? KafkaRequest(storedWords: words) { return request.facts }
      return CommandTable.shared.find(words.prefix(2).map { Word(bytes: $0) })?.command.facts
    case .request(let request): return (request as? KafkaRequest)?.facts
    }
  }

  private static func facts(ofLine text: [UInt8]) -> StatementFacts? {
    guard !text.isEmpty, !text.starts(with: KafkaTerminalTool.poll.utf8) else { return [] }
    if StatementScanner.isQuery(text) { return (try? QueryParser.statement(text))?.facts }
    if let line = try? KafkaCLILine(text) { return line.facts }
    return (try? WordSplitter.words(of: text)).flatMap { CommandTable.shared.find($0) }?
      .command.facts
  }
}

extension KafkaRequest {
  fileprivate var facts: StatementFacts {
    switch name {
    case "Produce", "CreateTopics", "CreatePartitions": .addsData
    case "DeleteTopics": .dropsObject
    case "DeleteRecords", "DeleteGroups": .destroysData
    default: []
    }
  }
}

extension KafkaCLILine {
  fileprivate var facts: StatementFacts {
    switch tool {
    case .consoleProducer, .producerTest: .addsData
    case .kcat, .kafkacat: input.isEmpty ? [] : .addsData
    case .deleteRecords: .destroysData
    case .topics where options.action.hasSuffix("create"): .addsData
    default: options.action.hasSuffix("delete") ? .dropsObject : []
    }
  }
}

extension QueryStatement {
  fileprivate var facts: StatementFacts {
    switch self {
    case .insert(_, let columns, _):
      let isSecret = columns.contains { PasswordField.isName($0.utf8) }
      return StatementFacts.addsData.holdingCredential(if: isSecret)
    case .createSource, .createAs, .insertAs: return .addsData
    case .drop: return .dropsObject
    default: return []
    }
  }
}
