package outage.tradeoffs;

import org.springframework.data.jpa.repository.JpaRepository;

interface ChatMessages extends JpaRepository<ChatMessage, Long> {
}
