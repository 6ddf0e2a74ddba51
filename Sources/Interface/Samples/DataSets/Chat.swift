import EngineAPI

/// Sample data: chat rooms with their members and messages.
package struct Chat {
  package struct Room { package var name: String, members: [String] }

  package struct Message {
    package var id: Int, room: String, author: String, at: Instant, text: String
  }

  package let rooms: [Room]
  /// All messages, in chronological order.
  package let messages: [Message]

  private static let sentences = [
    "Anybody here?", "The build is green.", "Lunch at noon?", "I'll look into it.", "Thanks!",
    "That was quick.", "See you tomorrow.", "Which one?", "It works for me.", "Not today.",
  ]

  init(seed: UInt64) {
    var random = SeededRandom(seed: seed)
    let rooms = ["general", "random", "support"].map { name in
      let members = People.names.filter { _ in random.chance(1, in: 2) }
      return Room(name: name, members: members.isEmpty ? [People.names[0]] : members)
    }
    var minute = 480
    self.rooms = rooms
    messages = (1...60).map { id in
      minute += 1 + random.below(9)
      let room = rooms[random.below(rooms.count)]
      return Message(
        id: id, room: room.name, author: room.members[random.below(room.members.count)],
        at: Instant(day: Day(90), minute: minute),
        text: Self.sentences[random.below(Self.sentences.count)])
    }
  }

  package var contents: String { "\(rooms.count) rooms, \(messages.count) messages" }
}
