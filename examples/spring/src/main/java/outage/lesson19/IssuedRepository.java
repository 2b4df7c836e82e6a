package outage.lesson19;

import org.springframework.data.jpa.repository.JpaRepository;

public interface IssuedRepository extends JpaRepository<Issued, Long> {
}
