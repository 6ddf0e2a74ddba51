import EngineAPI

/// The facts of an AMQP method, a tool's line or a request to the management API.
extension QueueSession {
  func facts(of submission: Submission) -> StatementFacts? {
    switch submission {
    case .text(let text, _):
      let isSecret = PasswordField.hasValue(inData: ArraySlice(text))
      return (try? Self.split(text.span)).flatMap { Self.facts(ofWords: $0.0) }?
        .holdingCredential(if: isSecret)
    case .words(let words): return Self.facts(ofWords: words)
    case .request(let request):
      return (request as? QueueRequest)?.method.facts ?? Self.facts(ofWords: request.storedWords)
    }
  }

  private static func facts(ofWords words: [[UInt8]]) -> StatementFacts? {
    guard let first = words.first else { return [] }
    if let command = CommandTable.find(words)?.command { return command.facts }
    if first.elementsEqual(ManagementRequest.command.utf8) {
      return (try? ManagementRequest(words: words))?.facts
    }
    guard let (tool, arguments) = ToolLine.find(words) else { return nil }
    // Options can precede the subcommand.
    let known = arguments.lazy.compactMap { argument -> StatementFacts? in
      let word = String(decoding: argument, as: UTF8.self)
      guard tool == AdminTool.name else {
        return ControlTool.subcommands.first { $0.name == word }?.facts
      }
      return AdminTool.verbFacts[word]
    }
    return known.first
  }
}

extension AdminTool {
  fileprivate static let verbFacts: [String: StatementFacts] = [
    "declare": .addsData, "publish": .addsData, "import": .addsData, "delete": .dropsObject,
    "purge": .destroysData, "get": [], "list": [], "close": [], "export": [],
  ]
}

extension ManagementRequest {
  fileprivate var facts: StatementFacts {
    if method == "DELETE" { return path.last == "contents" ? .destroysData : .dropsObject }
    return method == "GET" || path.last == "get" ? [] : .addsData
  }
}

extension Command {
  var facts: StatementFacts {
    if case .method(let method) = action { method.facts } else { [] }
  }
}

extension AMQPMethod {
  /// Declaring a queue does not count as adding data, because a consumer declares its queue first.
  fileprivate var facts: StatementFacts {
    switch self {
    case .publish: .addsData
    case .queuePurge: .destroysData
    case .queueDelete, .exchangeDelete: .dropsObject
    default: []
    }
  }
}
