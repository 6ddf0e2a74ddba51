import EngineAPI

/// The requests of one run of an application, without handshakes and empty polls.
final class RequestLog {
  enum ProgramState {
    case running
    /// A `crash` fault has fired. No request runs or gets a reply.
    case frozen
    /// The program is being stopped, and every connection is closed at once.
    case disconnected
  }

  static let entryCountMax = 100_000

  /// In the order in which they began to run.
  private(set) var entries: [Entry] = []
  /// Includes the requests beyond ``entryCountMax``, which are not kept.
  private(set) var count = 0
  private(set) var notes: [(sequence: Int, text: String)] = []
  /// The connections that an outage has refused.
  var refusedCount = 0
  var programState = ProgramState.running
  /// The client whose request has triggered the `crash` fault.
  var crashedClient: Client?
  /// Whether a client belongs to another process than ``crashedClient``.
  var survivesCrash: (Client) -> Bool = { _ in false }
  /// Receives each request that can wait. It returns true to hold the request, and runs it later.
  var gate: ((Client, Entry, _ run: @escaping () -> Void) -> Bool)?
  /// Selects the requests that are not logged, counted, failed or held.
  var isIgnored: ((Client, Entry) -> Bool)?
  /// Receives each ``Entry/isWatched`` request at its end, and says whether to list it after all.
  var isNotable: (Entry) -> Bool = { _ in false }
  var idleConnections = IdleConnections()
  /// The requests that each client has queued for one commit, beginning with Redis's `MULTI`.
  private var batches: [Int: [Entry]] = [:]
  /// Orders the starts and ends of requests, and the notes.
  private var sequence = 0
  /// By family and event.
  private var occurrences: [Int: [String: Int]] = [:]

  /// Tracks the state of a connection. This includes the requests that ``isIgnored`` selects.
  func noteArrival(of entry: Entry, from client: Client) {
    let family = client.hub.engines.families[entry.familyIndex]
    if family.support(FaultSupport.self)?.listenWords.contains(entry.operation) == true {
      idleConnections.listeners.insert(client.number)
    }
    guard entry.shape.kind == .application, let support = family.support(ProgramRaceSupport.self)
    else { return }
    let role = support.role([entry.operation], nil)
    if role == .commits {
      entry.queued = batches.removeValue(forKey: client.number) ?? []
    } else if role == .beginsBatch || batches[client.number] != nil {
      entry.isQueued = true
      batches[client.number, default: []].append(entry)
    }
  }

  /// Numbers a request on its arrival, as a fault would count it.
  /// - Parameter events: the events that the request matches.
  func number(_ entry: Entry, events: [String]) {
    guard entries.count < Self.entryCountMax else { return }
    for event in Set(events + [ClientFault.any]) {
      occurrences[entry.familyIndex, default: [:]][event, default: 0] += 1
    }
    let anchored = ClientFault.anchor + entry.operation
    entry.event = (entry.operation, occurrences[entry.familyIndex]?[entry.operation] ?? 1)
    // The plain word has also matched other requests, such as a driver's own, whose number varies.
    if events.contains(anchored), let number = occurrences[entry.familyIndex]?[anchored],
      number != entry.event.number
    {
      entry.event = (anchored, number)
    }
  }

  func noteStart(of entry: Entry) {
    guard entry.isListed, !entry.isWatched, !entry.isQueued || entry.fault != nil else { return }
    count += 1
    sequence += 1
    entry.startSequence = sequence
    if entries.count < Self.entryCountMax { entries.append(entry) }
  }

  /// Only its result shows whether a poll was empty.
  func noteEnd(of entry: Entry) {
    if entry.isWatched, isNotable(entry) { entry.isWatched = false }
    if entry.startSequence == nil {
      noteStart(of: entry)
    } else if !entry.isListed {
      count -= 1
      if let index = entries.lastIndex(where: { $0 === entry }) { entries.remove(at: index) }
    }
    sequence += 1
    entry.endSequence = sequence
  }

  /// Adds a line to the report, for an event that is not a request.
  func note(_ text: String) {
    sequence += 1
    notes.append((sequence, text))
  }
}
