import EngineAPI

/// Sample data: a social network of people, follows and posts.
package struct Social {
  package struct Person { package var name: String, city: String, born: Int }

  package struct Follow { package var follower: String, followed: String, since: Day }

  package struct Post {
    package var id: Int, author: String, at: Instant
    package var text: String
    package var likes: [String]
  }

  package let people: [Person]
  package let follows: [Follow]
  package let posts: [Post]

  private static let subjects = ["the lake", "my garden", "old maps", "a new bike", "rye bread"]
  private static let openings = ["Thinking about", "Today:", "All about", "No end of", "Finally,"]

  init(seed: UInt64) {
    var random = SeededRandom(seed: seed)
    let people = People.names.map { name in
      Person(
        name: name, city: People.cities[random.below(People.cities.count)],
        born: 1960 + random.below(45))
    }
    var follows: [Follow] = []
    for (index, person) in people.enumerated() {
      // Each person is likely to follow the next two people in the list and one at a random
      // distance.
      for distance in [1, 2, 3 + random.below(people.count - 3)] where random.chance(3, in: 4) {
        let other = people[(index + distance) % people.count]
        follows.append(
          Follow(follower: person.name, followed: other.name, since: Day(random.below(200))))
      }
    }
    self.people = people
    self.follows = follows
    posts = (1...20).map { id in
      let author = people[random.below(people.count)].name
      let opening = Self.openings[random.below(Self.openings.count)]
      let subject = Self.subjects[random.below(Self.subjects.count)]
      let likes = people.map(\.name).filter { $0 != author && random.chance(1, in: 4) }
      return Post(
        id: id, author: author, at: Instant(day: Day(200 + id), minute: random.below(1440)),
        text: "\(opening) \(subject)", likes: likes)
    }
  }

  package var contents: String {
    "\(people.count) people, \(follows.count) follows, \(posts.count) posts"
  }
}
