package app;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.servlet.http.HttpServletRequest;
import java.io.Serializable;
import java.util.concurrent.ThreadLocalRandom;
import org.springframework.beans.factory.annotation.Value;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.cache.annotation.EnableCaching;
import org.springframework.context.annotation.Configuration;
import org.springframework.context.annotation.Profile;
import org.springframework.data.jpa.repository.JpaRepository;
import org.springframework.http.HttpStatus;
import org.springframework.http.ResponseEntity;
import org.springframework.stereotype.Service;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.RestController;

/** A shop that configures nothing. The profiles `sessions` and `cache` stand for the lab's sessions= and cache=. */
@RestController
public class PlainShop {
    private static final int PRODUCTS = 1000;

    private final Catalog catalog;
    private final boolean hasSessions;

    PlainShop(Catalog catalog, @Value("#{environment.matchesProfiles('sessions')}") boolean hasSessions) {
        this.catalog = catalog;
        this.hasSessions = hasSessions;
    }

    @GetMapping("/{request}")
    ResponseEntity<Void> show(HttpServletRequest request) {
        if (hasSessions && request.getSession(false) == null) {
            if (request.getRequestedSessionId() != null) {
                return ResponseEntity.status(HttpStatus.UNAUTHORIZED).build();
            }
            request.getSession().setAttribute("user", "kim");
        }
        catalog.find(ThreadLocalRandom.current().nextInt(PRODUCTS));
        return ResponseEntity.ok().build();
    }
}

@Entity
class Product implements Serializable {
    @Id
    Integer id;
}

interface Products extends JpaRepository<Product, Integer> {
}

@Service
class Catalog {
    private final Products products;

    Catalog(Products products) {
        this.products = products;
    }

    @Cacheable("products")
    public Product find(int id) {
        return products.findById(id).orElseThrow();
    }
}

@Configuration
@Profile("cache")
@EnableCaching
class Caching {
}
