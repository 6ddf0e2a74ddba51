/// A statement on its way to a session, in the form in which its client sent it.
///
/// The server, the workbench, the host and a cluster each have one entry that takes this value.
/// Text is borrowed from the caller's buffer, so a submission must not outlive the call that
/// receives it.
public enum Submission {
  case text(UnsafeBufferPointer<UInt8>, Parameters)
  /// A command whose words are already split.
  case words([[UInt8]])
  /// A request that a wire protocol has decoded.
  case request(any Request)

  public func run(in session: any Session) throws(EngineError) -> Outcome {
    switch self {
    case .text(let text, let parameters): try session.execute(text.span, parameters: parameters)
    case .words(let words): try session.execute(words: words)
    case .request(let request): try session.execute(request: request)
    }
  }

  /// The result of a read that needs no journal entry; nil if the statement has to run.
  public func peek(in session: any Session) throws(EngineError) -> Outcome? {
    switch self {
    case .text: nil
    case .words(let words): try session.peek(words: words)
    case .request(let request): try session.peek(request: request)
    }
  }

  /// The words that a journal stores; nil for text, which it stores as it is.
  public var storedWords: [[UInt8]]? {
    switch self {
    case .text: nil
    case .words(let words): words
    case .request(let request): request.storedWords
    }
  }

  /// Copies the statement for the queue of a busy engine, where its session can be replaced.
  public func makePendingWork() -> (any Session) -> PendingWork {
    switch self {
    case .text(let text, _): return { [copy = Array(text)] in .text(copy, $0) }
    case .words(let words): return { .words(words, $0) }
    case .request(let request): return { .request(request, $0) }
    }
  }
}
